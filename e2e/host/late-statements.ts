/** Each start of a group prepares about two hundred statements of its view, and a visit runs few of them. Here each is prepared at its first use. */
import type { SqlDatabase, SqlStatement } from '../../main/peer/platform/sql.ts';
import { lazy } from '../../shared/util/lazy.ts';

export function withLateStatements(db: SqlDatabase): SqlDatabase {
  const prepare = db.prepare.bind(db);
  return Object.assign(db, { prepare: (source: string) => lateStatement(() => prepare(source)) });
}

function lateStatement(prepare: () => SqlStatement): SqlStatement {
  let prepared = lazy(prepare);
  const change = (shape: 'pluck' | 'raw'): SqlStatement => {
    const before = prepared;
    prepared = lazy(() => before()[shape]());
    return statement;
  };
  const statement: SqlStatement = {
    run: (...parameters) => prepared().run(...parameters),
    get: (...parameters) => prepared().get(...parameters),
    all: (...parameters) => prepared().all(...parameters),
    iterate: (...parameters) => prepared().iterate(...parameters),
    pluck: () => change('pluck'),
    raw: () => change('raw'),
  };
  return statement;
}
