"""Multi-Paxos on whole logs, on the Python starter: it passes all six stages.

It imports the starter, so put it beside the peer.py that `lockstep judge --starter python` writes.
"""
import json
import sys

from peer import Peer


class Quorum(Peer):
    def on_start(self, disk):
        self.promised = disk.get("promised", 0)
        self.accepted = disk.get("accepted", [0, []])  # a ballot, and its leader's log
        self.pending = disk.get("pending", [])
        self.heard_at = {peer: self.now for peer in self.peers}
        self.seen = self.ballot = self.commit = self.delivered = 0
        self.promises = self.lengths = None  # while a candidate, and once elected
        self.on_timer("beat")

    def to_all(self, body):
        for peer in self.peers:
            self.send(peer, body)

    def on_timer(self, name):
        self.set_timer("beat", 250)
        for peer in self.peers:
            if peer < self.id:
                self.send(peer, {"type": "ALIVE"})
        self.heard_at[self.id] = self.now
        self.leader = max(peer for peer, at in self.heard_at.items() if self.now - at < 800)
        self.name_leader(self.leader)
        highest = max(self.seen, self.promised)
        if self.leader != self.id:
            self.ballot, self.promises, self.lengths = 0, None, None
        elif self.ballot == 0 or self.ballot < highest:
            self.ballot, self.promises, self.lengths = (highest // 10 + 1) * 10 + self.id, {}, None
        if self.promises is not None:
            self.to_all({"type": "PREPARE", "ballot": self.ballot})
        if self.lengths is not None:
            self.replicate()
        for text in self.pending:
            self.send(self.leader, {"type": "SUBMIT", "text": text})

    def on_write(self, text):
        self.pending.append(text)
        self.store("pending", self.pending)
        self.send(self.leader, {"type": "SUBMIT", "text": text})

    def replicate(self):
        self.to_all({"type": "ACCEPT", "ballot": self.ballot, "log": self.log, "commit": self.commit})

    def on_message(self, sender, body):
        self.heard_at[sender] = self.now
        kind, ballot = body["type"], body.get("ballot")
        if kind in ("PREPARE", "ACCEPT"):
            if ballot < self.promised:
                return self.send(sender, {"type": "REFUSE", "ballot": self.promised})
            if ballot > self.promised:
                self.promised = ballot
                self.store("promised", ballot)
        if kind == "PREPARE":
            self.send(sender, {"type": "PROMISE", "ballot": ballot, "accepted": self.accepted})
        elif kind == "ACCEPT":
            self.on_accept(sender, ballot, body["log"], body["commit"])
        elif kind == "REFUSE":
            self.seen = max(self.seen, ballot)
        elif kind == "PROMISE" and self.promises is not None and ballot == self.ballot:
            self.promises[sender] = body["accepted"]
            if len(self.promises) > len(self.peers) / 2:
                self.log = max(self.promises.values(), key=lambda one: (one[0], len(one[1])))[1]
                self.promises, self.lengths, self.commit = None, {}, 0
                self.replicate()
        elif kind == "ACK" and self.lengths is not None and ballot == self.ballot:
            length = self.lengths[sender] = max(body["length"], self.lengths.get(sender, 0))
            if length > self.commit and sum(one >= length for one in self.lengths.values()) > len(self.peers) / 2:
                self.commit = length
                self.replicate()
        elif kind == "SUBMIT" and self.lengths is not None and body["text"] not in self.log:
            self.log.append(body["text"])
            self.replicate()

    def on_accept(self, sender, ballot, log, commit):
        if (ballot, len(log)) > (self.accepted[0], len(self.accepted[1])):
            self.accepted = [ballot, log]
            self.store("accepted", self.accepted)
        for text in log[self.delivered:commit]:
            self.delivered += 1
            self.deliver(self.delivered, text)
            if text in self.pending:
                self.pending.remove(text)
                self.store("pending", self.pending)
        if commit < len(log):
            self.send(sender, {"type": "ACK", "ballot": ballot, "length": len(log)})


if __name__ == "__main__":
    peer = Quorum()
    for line in sys.stdin:
        print(json.dumps(peer._handle(json.loads(line))), flush=True)
