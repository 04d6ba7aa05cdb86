"""Long runs on a cluster from `init`. Name this file to pytest, with -s. Needs Node on the PATH."""

import asyncio
import signal
import time
from collections import Counter
from contextlib import ExitStack

from members import JAR, ROOT, TIMEOUT, python, running, until

# A turn makes a directory, notes its token, and removes the directory. An overlap or a loss ends its process.
TURN_TAKER = """
    import os, sys, time
    from carabiner_client import Client
    os.chdir(sys.argv[1])
    client = Client()
    while not os.path.exists("stop"):
        with client.lock("turns", ttl=10) as lease:
            os.mkdir("inside")
            with open("turns", "a") as turns:
                print("python", lease.token, file=turns)
            time.sleep(0.02)
            os.rmdir("inside")
    """


def test_three_languages_share_a_lock_through_a_kill_and_a_rolling_restart(cluster, client, tmp_path):
    def turns():
        return [line.split() for line in (tmp_path / "turns").read_text().splitlines()]

    def await_turns_of_all():
        before = len(turns())
        until(lambda: {turn[0] for turn in turns()[before + 100 :]} == {"python", "java", "node"})

    (tmp_path / "turns").touch()
    java = ["java", "-cp", JAR, ROOT / "src/test/java/dev/carabiner/client/TurnTaker.java"]
    commands = [python(TURN_TAKER), python(TURN_TAKER), java, ["node", ROOT / "src/test/js/turn-taker.js"]]
    variables = cluster.variables | {"NODE_EXTRA_CA_CERTS": str(cluster.root / "ca.pem")}
    with ExitStack() as stack:
        callers = [stack.enter_context(running([*command, tmp_path], variables)) for command in commands]
        for number in range(50):
            stack.enter_context(client.lock(f"throughout/{number}", ttl=10))
        for member, how in [(cluster.await_whole(), signal.SIGKILL), *((each, signal.SIGTERM) for each in "abc")]:
            await_turns_of_all()
            cluster.stop(member, how)
            cluster.start(member)
        await_turns_of_all()
        (tmp_path / "stop").touch()
        assert [caller.wait(TIMEOUT) for caller in callers] == [0] * len(callers)

    tokens = [int(token) for _, token in turns()]
    assert tokens == sorted(set(tokens))
    print(Counter(language for language, _ in turns()))


def test_one_client_keeps_10000_leases_of_30_s_for_two_minutes(client):
    leases = []

    async def hold(number, done):
        async with client.alock(f"many/{number}", ttl=30) as lease:
            leases.append(lease)
            await done.wait()

    async def main():
        done = asyncio.Event()
        holders = asyncio.gather(*(hold(number, done) for number in range(10_000)))
        await asyncio.to_thread(until, lambda: len(leases) == 10_000)
        before = time.process_time()
        await asyncio.sleep(120)
        print(f"keeping them took {(time.process_time() - before) / 120:.1%} of a core")
        assert all(lease.held() for lease in leases)
        done.set()
        await holders

    asyncio.run(main())
    until(lambda: not client.call("lock.names", prefix="many/")["names"], timeout=15)
