/** Reads Vitest's JSON report: the counts, and the first lines of each failure. */

/** @typedef {{ passed: number, failed: number, skipped: number, failures: readonly string[] }} Report */

const shownLines = 12;

/**
 * @param {string} text the file that Vitest's JSON reporter wrote
 * @returns {Report}
 */
export function readReport(text) {
  const report = JSON.parse(text);
  const failures = [];
  for (const file of report.testResults) {
    const failed = file.assertionResults.filter(isFailed);
    for (const test of failed) failures.push(describe(test.fullName, test.failureMessages[0]));
    // A file that fails to load has no failed test, only its own error message.
    if (failed.length === 0 && isFailed(file)) failures.push(describe(file.name, file.message));
  }
  return {
    passed: Number(report.numPassedTests),
    failed: Number(report.numFailedTests),
    skipped: Number(report.numPendingTests),
    failures,
  };
}

/** @param {{ status: string }} result */
function isFailed(result) {
  return result.status === 'failed';
}

/** @param {string} name @param {string | undefined} message */
function describe(name, message = '') {
  const lines = message.trimEnd().split('\n').slice(0, shownLines);
  return [name, ...lines.map((line) => `    ${line}`)].join('\n');
}
