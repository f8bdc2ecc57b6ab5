"""Bully with a sequencer, on the Python starter: it passes every stage but `partition`.

It imports the starter, so put it beside the peer.py that `lockstep judge --starter python` writes.
"""
import json
import sys

from peer import Peer, debug


class Textbook(Peer):
    def on_start(self, disk):
        self.log, self.pending = disk.get("log", []), disk.get("pending", [])
        self.elect()

    def follow(self, leader):
        self.leader = leader
        self.name_leader(leader)
        self.set_timer("win", None)
        self.set_timer("beat", 200 if leader == self.id else None)
        self.set_timer("silence", None if leader in (self.id, None) else 700)
        for text in self.pending:
            self.submit(text)

    def elect(self):
        debug("election")
        self.follow(None)
        for peer in self.peers:
            if peer > self.id:
                self.send(peer, {"type": "ELECTION"})
        self.set_timer("win", 150)

    def tell_others(self, body):
        for peer in self.peers:
            if peer != self.id:
                self.send(peer, body)

    def on_timer(self, name):
        if name == "silence":
            self.elect()
        else:
            self.follow(self.id)
            self.tell_others({"type": "COORDINATOR", "length": len(self.log)})

    def on_write(self, text):
        self.pending.append(text)
        self.store("pending", self.pending)
        self.submit(text)

    def submit(self, text):
        if self.leader is not None:
            self.send(self.leader, {"type": "SUBMIT", "text": text})

    def accept(self, seq, text):
        if seq == len(self.log) + 1:
            self.log.append(text)
            self.pending = [other for other in self.pending if other != text]
            self.store("log", self.log)
            self.store("pending", self.pending)
            self.deliver(seq, text)

    def on_message(self, sender, body):
        kind = body["type"]
        if kind == "ELECTION":
            self.send(sender, {"type": "OK"})
            if self.leader not in (self.id, None):
                self.elect()
        elif kind == "OK" and self.leader is None:
            self.set_timer("win", None)
            self.set_timer("silence", 700)
        elif kind == "COORDINATOR" and sender >= max(self.id, self.leader or 0):
            self.follow(sender)
            if body["length"] > len(self.log):
                self.send(sender, {"type": "FETCH", "length": len(self.log)})
        elif kind == "SUBMIT" and self.leader == self.id and body["text"] not in self.log:
            self.accept(len(self.log) + 1, body["text"])
            self.tell_others({"type": "ORDER", "seq": len(self.log), "texts": [body["text"]]})
        elif kind == "FETCH":
            self.send(sender, {"type": "ORDER", "seq": body["length"] + 1, "texts": self.log[body["length"]:]})
        elif kind == "ORDER":
            for index, text in enumerate(body["texts"]):
                self.accept(body["seq"] + index, text)


if __name__ == "__main__":
    peer = Textbook()
    for line in sys.stdin:
        print(json.dumps(peer._handle(json.loads(line))), flush=True)
