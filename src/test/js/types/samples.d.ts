// What the samples of the pages leave to the reader.

declare const carabiner: import('carabiner-client').Client;
declare const connect: typeof import('carabiner-client').connect;
declare const process: { once(signal: string, listener: () => unknown): void; exit(): never };
declare function ship(order: number, how: { fencingToken: number; signal: AbortSignal }): Promise<void>;
declare function transfer(how: { from: number; to: number; signal: AbortSignal }): Promise<void>;
declare function lead(until: AbortSignal): Promise<void>;
declare function sendDigest(): Promise<void>;
declare function write(token: number): Promise<void>;
declare function read(): Promise<void>;
