"""gevent and eventlet."""

import pytest

PATCHES = {
    "gevent": "import gevent as green, gevent.monkey; green.monkey.patch_all()",
    "eventlet": "import warnings; warnings.simplefilter('ignore'); import eventlet as green; green.monkey_patch()",
}


@pytest.fixture(params=PATCHES)
def patch(request):
    return PATCHES[request.param]


def test_application_sees_no_running_loop_and_two_clients_work(cluster, name, patch):
    assert cluster.run_python(f"""
        {patch}
        import asyncio
        from carabiner_client import Client
        loops, leases = set(), []
        for client in Client(), Client():
            green.spawn(lambda client: leases.append(client.acquire({name!r}, shared=True)), client)
        while len(leases) < 2:
            loops.add(asyncio._get_running_loop())
            green.sleep(0)
        print(loops, [lease.held() for lease in leases] == [True, True])
        """) == ["{None}", "True"]


def test_child_renews_nothing(cluster, name, patch):
    assert cluster.run_python(f"""
        {patch}
        import os
        from carabiner_client import Client
        client = Client()
        lease = client.acquire({name!r}, ttl=4)
        if os.fork():
            green.sleep(5)
            print(lease.held())
            os._exit(0)
        if green.__name__ == "eventlet":
            green.hubs.use_hub()  # As servers do, because the parent's epoll is shared.
        with client.lock({name!r}, wait=60) as own:
            print(own.token > lease.token)
        """) == ["True", "True"]


def test_first_use_inside_another_loop(cluster, name, patch):
    assert cluster.run_python(f"""
        {patch}
        import asyncio
        from carabiner_client import Client
        async def main():
            loop = asyncio.get_running_loop()
            async with Client().alock({name!r}) as lease:
                print(lease.held(), asyncio.get_running_loop() is loop)
        asyncio.run(main())
        """) == ["True", "True"]


def test_exit_that_is_raised_in_the_clients_greenlet_reaches_the_main_one(cluster, name, patch):
    assert cluster.run_python(f"""
        {patch}
        import sys
        from carabiner_client import Client
        client = Client()
        try:
            with client.lock({name!r}, ttl=600):
                client._engine()._mailbox.post(sys.exit)  # As a signal handler would.
                green.sleep(60)
        except SystemExit:
            with client.lock({name!r}, wait=30):
                print("released")
        """) == ["released"]
