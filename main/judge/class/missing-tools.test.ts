/** Which error messages are not the student's doing. */
import { expect, test } from 'vitest';
import { missingToolIn } from './missing-tools.ts';

test.each([
  "ModuleNotFoundError: No module named 'numpy'",
  'peer.go:2:8: package slices is not in GOROOT (/usr/lib/go/src/slices)',
  './peer.go:9:2: undefined: max',
  'Peer.java:1: error: package com.google.gson does not exist',
  'peer.cpp:1:10: fatal error: nlohmann/json.hpp: No such file or directory',
])('this computer lacks something: %s', (line) => {
  expect(missingToolIn(`Its standard error says:\n  | ${line}\nMend that.`)?.text).toContain(
    `lacks: ${line}`,
  );
});

test.each([
  "KeyError: 'log'",
  './peer.go:9:2: undefined: maximum',
  'ended with the exit code 1 before',
])('the program is at fault: %s', (line) => {
  expect(missingToolIn(line)).toBeNull();
});
