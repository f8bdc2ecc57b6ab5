/** The files and folders that lie in a class or a submission without being a student's work. */

/** What file managers, archivers, git and earlier runs add. No program needs it, so it is not copied. */
export function isLitter(name: string): boolean {
  return /^(?:\._.*|\.git|\.DS_Store|__MACOSX|__pycache__|judge-results|Thumbs\.db|desktop\.ini)$/s.test(
    name,
  );
}

/** Hidden files and installed packages. A program may need them, but the judge doesn't look into them. */
export function isForeign(name: string): boolean {
  return /^(?:\.|(?:node_modules|venv|site-packages|CMakeFiles)$)/.test(name);
}
