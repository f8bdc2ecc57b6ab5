/**
 * The smallest peer that passes `elect`, in each language: it greets all others at its start, answers a lower peer, and
 * names the highest that it has heard.
 */

const python = `import json, sys
for line in sys.stdin:
    event, to = json.loads(line), []
    if event["event"] == "start":
        me = leader = event["id"]
        to = [peer for peer in event["peers"] if peer != me]
    elif event["event"] == "message":
        leader = max(leader, event["from"])
        to = [event["from"]] if event["from"] < me else []
    print(json.dumps({"leader": leader, "send": [{"to": peer, "body": {}} for peer in to]}), flush=True)
`;

const javaScript = `let me = 0, leader = 0;
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { id, peers, from = 0 } = JSON.parse(line);
  me = id ?? me;
  leader = Math.max(leader, me, from);
  const to = peers?.filter((peer) => peer !== me) ?? (from > 0 && from < me ? [from] : []);
  console.log(JSON.stringify({ leader, send: to.map((to) => ({ to, body: {} })) }));
});
`;

const typeScript = `enum Kind { Hello }
${javaScript.replace('let me = 0', 'let me: number = Kind.Hello')}`;

const go = `package main
import ("encoding/json"; "os")
func main() {
	me, leader := 0, 0
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var event struct { ID, From int; Peers []int }
		input.Decode(&event)
		if event.Peers != nil { me, leader = event.ID, event.ID }
		if event.From > leader { leader = event.From }
		if event.From > 0 && event.From < me { event.Peers = []int{event.From} }
		var send []any
		for _, to := range event.Peers {
			if to != me { send = append(send, map[string]any{"to": to, "body": struct{}{}}) }
		}
		json.NewEncoder(os.Stdout).Encode(map[string]any{"leader": leader, "send": send})
	}
}
`;

const java = String.raw`package chat;
import java.io.*;
import java.util.*;
public class Peer {
    static String[] field(String line, String name, String end) {
        int at = line.indexOf(name);
        return at < 0 ? new String[0] : line.substring(at + name.length(), line.indexOf(end, at)).split(",");
    }
    public static void main(String[] args) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in));
        int me = 0, leader = 0;
        for (String line; (line = input.readLine()) != null;) {
            for (String id : field(line, "\"id\":", ",")) me = leader = Integer.parseInt(id);
            String[] to = field(line, "\"peers\":[", "]");
            for (String from : field(line, "\"from\":", ",")) {
                leader = Math.max(leader, Integer.parseInt(from));
                if (Integer.parseInt(from) < me) to = new String[] {from};
            }
            var send = new StringJoiner(",", ",\"send\":[", "]}");
            for (String peer : to) if (Integer.parseInt(peer) != me) send.add("{\"body\":{},\"to\":".concat(peer).concat("}"));
            System.out.println(new StringBuilder("{\"leader\":").append(leader).append(send));
        }
    }
}
`;

/** It is C++ as well. */
const c = String.raw`#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  char line[4096], *at;
  int me = 0, leader = 0;
  while (fgets(line, sizeof line, stdin)) {
    int sent = 0, from = (at = strstr(line, "\"from\":")) ? atoi(at + 7) : 0;
    if ((at = strstr(line, "\"id\":"))) me = leader = atoi(at + 5);
    if (from > leader) leader = from;
    printf("{\"leader\":%d,\"send\":[", leader);
    if (from > 0 && from < me) printf("{\"to\":%d,\"body\":{}}", from);
    if ((at = strstr(line, "\"peers\":[")))
      for (at += 8; *at != ']';) {
        int to = strtol(at + 1, &at, 10);
        if (to != me) printf("%s{\"to\":%d,\"body\":{}}", sent++ ? "," : "", to);
      }
    puts("]}");
    fflush(stdout);
  }
}
`;

const rust = String.raw`fn field(line: &str, name: &str, end: char) -> Vec<u32> {
    let text = line.split(name).nth(1).and_then(|rest| rest.split(end).next()).unwrap_or("");
    text.split(',').filter_map(|number| number.parse().ok()).collect()
}
fn main() {
    let (mut me, mut leader) = (0, 0);
    for line in std::io::stdin().lines().flatten() {
        for id in field(&line, "\"id\":", ',') { me = id; leader = id; }
        let mut to = field(&line, "\"peers\":[", ']');
        for from in field(&line, "\"from\":", ',') {
            leader = leader.max(from);
            if from < me { to.push(from); }
        }
        let send: Vec<_> = to.iter().filter(|&&to| to != me).map(|to| format!("{{\"to\":{to},\"body\":{{}}}}")).collect();
        println!("{{\"leader\":{leader},\"send\":[{}]}}", send.join(","));
    }
}
`;

export const ELECT_PEERS = { python, javaScript, typeScript, go, java, c, rust } as const;
