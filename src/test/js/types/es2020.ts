// Right programs that must also compile for ES2020, which has no `await using`.

import { CarabinerError, connect } from 'carabiner-client';
import type { ClientOptions, Lease, LockOptions, Locks, SemaphoreOptions } from 'carabiner-client';

const settings: ClientOptions = { credential: async ({ refused }) => refused?.message ?? 'token', holder: 'me' };
const client = connect(['http://a:8080'], settings);
const { locks } = client;
const work = (lease: Lease) => lease.token;
const workIfAny = (lease: Lease | null) => lease?.token;

interface JobOptions extends LockOptions {
  ttl: number;
}

export async function literalOptions() {
  const token: number = await locks.request('a', { mode: 'shared', wait: 5 }, lease => lease.token);
  await locks.request('a', {}, work);
  await locks.request('a', { ifAvailable: false }, lease => lease.token);
  await locks.request('a', { ifAvailable: true }, workIfAny);
  await locks.request<number>('a', { ttl: 100 }, async lease => lease.token);
  await locks.request<number>('a', { ifAvailable: true }, lease => lease?.token ?? token);
  await (await locks.acquire('a')).release();
  await (await locks.acquire('a', { ifAvailable: false })).release();
  await (await locks.acquire('a', { ifAvailable: true }))?.release();
}

export async function declaredOptions(options: LockOptions, job: JobOptions, perhaps?: LockOptions) {
  await locks.request('a', options, lease => lease.token);
  await locks.request('a', options, work);
  await locks.request('a', options, workIfAny);
  await locks.request<number>('a', options, lease => lease.token);
  await locks.request('a', { ...options, ttl: 100 }, lease => lease.token);
  await locks.request('a', job, lease => lease.token);
  await locks.request('a', perhaps ?? {}, lease => lease.token);
  await client.election('e').campaign(options, lease => lease.token);
  await (await locks.acquire('a', options)).release();
  await (await locks.acquire('a', perhaps)).release();
}

export function wrapper<O extends LockOptions, T>(options: O, run: (lease: Lease) => Promise<T>): Promise<T> {
  return locks.request('a', options, run);
}

export async function inferredOptions(skips: boolean) {
  const waiting = { ttl: 100 };
  const trying = { ifAvailable: skips };
  await locks.request('a', waiting, lease => lease.token);
  await locks.request('a', trying, lease => (lease ? lease.token : 0));
}

export async function semaphore(options?: SemaphoreOptions) {
  await locks.semaphore('s', 3).request({ permits: 2 }, lease => lease?.token);
  await locks.semaphore('s', 3).request(options ?? {}, workIfAny);
  await (await locks.semaphore('s', 3).acquire(options))?.release();
}

export function errors(error: CarabinerError, code: string): string {
  if (error.code === code || error.code === 'lost') {
    throw new CarabinerError(code, 'again', error.details);
  }
  return error.code;
}

export const acquired: ReturnType<Locks['acquire']> extends Promise<Lease> ? true : false = true;
