"""Members that respond as a test tells them to."""

import json
import threading
from contextlib import suppress

from websockets.exceptions import ConnectionClosed
from websockets.sync.server import serve

TOKEN = 7
NO_QUORUM = {"error": {"code": "unavailable", "message": "no quorum", "details": {"noQuorum": True}}}


def working(op, args):
    """A script: returns the `result` or `error` of a response, or None to send none."""
    return {"result": {"token": TOKEN, "ttl": args.get("ttl", 30_000), "waited": 0}}


def stuck(op, args):
    return working(op, args) if op == "ping" else None


def slow(op, args):
    return working(op, args) if op in ("ping", "cluster.health") else None


def cut_off(op, args):
    return working(op, args) if op == "ping" else NO_QUORUM


class ScriptedMember:
    def __init__(self, script, others=()):
        self.script = script
        self.welcome = {}  # What the welcome says otherwise. With None, there is none.
        self.refuses = False
        self.connections = 0
        self.sockets = set()  # The open ones.
        self._others = [other.url for other in others]
        self._requests = []
        self._server = serve(self._serve, "127.0.0.1", 0, subprotocols=["carabiner.v1"])
        self.url = f"http://127.0.0.1:{self._server.socket.getsockname()[1]}"
        self._thread = threading.Thread(target=self._server.serve_forever)
        self._thread.start()

    def received(self, op):
        """Returns the arguments of each request with this operation."""
        return [request["args"] for _, request in self._requests if request["op"] == op]

    def respond_late(self, op, script):
        for socket, request in list(self._requests):
            if request["op"] == op:
                self._respond(socket, request, script)

    def send_event(self, name, data):
        for socket in list(self.sockets):
            socket.send(json.dumps({"event": name, "data": data}))

    def restart(self, welcome):
        """Drops all sockets. The next ones get this welcome."""
        self.welcome, self.refuses = welcome, False
        self._drop_sockets()

    def stop(self):
        """Drops all sockets, and the next ones too."""
        self.refuses = True
        self._drop_sockets()

    def close(self):
        self._server.shutdown()
        self._thread.join()

    def _drop_sockets(self):
        for socket in list(self.sockets):
            socket.close()

    def _serve(self, socket):
        self.connections += 1
        self.sockets.add(socket)
        try:
            if not self.refuses:
                self._converse(socket)
        finally:
            self.sockets.remove(socket)

    def _converse(self, socket):
        limits = {"ttl": {"min": 100, "max": 86_400_000}, "wait": {"max": 3_600_000}}
        welcome = {"cluster": "test", "members": self._others, "features": ["lock.renewAll"], **limits}
        with suppress(ConnectionClosed):
            socket.send(json.dumps({"event": "hello", "data": {"frame": 65536, "authenticated": True}}))
            if self.welcome is not None:
                socket.send(json.dumps({"event": "welcome", "data": welcome | self.welcome}))
            for request in map(json.loads, socket):
                self._requests.append((socket, request))
                self._respond(socket, request, self.script)

    def _respond(self, socket, request, script):
        if response := script(request["op"], request["args"]):
            socket.send(json.dumps({"id": request["id"], "ok": "result" in response, **response}))
