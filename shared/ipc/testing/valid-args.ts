/** Generates valid arguments for any request from its schema, so that tests cover all requests without listing them. */
import { assert } from '../../util/assert.ts';
import { PRF_BYTES } from '../recovery.ts';
import { type RequestName, REQUESTS } from '../requests.ts';
import * as v from 'valibot';

export type AnyArgs = Readonly<Record<string, unknown>>;

const MESSAGE = '01900000-0000-7000-8000-000000000009';
const KEY = '08'.repeat(32);
const TOPIC = '07'.repeat(8);
const SITE = 'https://a.example';

/** The schema of each field of a request. */
export function fieldsOf(name: RequestName): Readonly<Record<string, v.GenericSchema>> {
  return (REQUESTS[name].args as v.StrictObjectSchema<v.ObjectEntries, undefined>).entries as never;
}

/** Valid arguments. `preferred` has values by field name, which are used where they are valid. */
export function validArgs(name: RequestName, preferred: AnyArgs = {}): AnyArgs {
  return validFields(fieldsOf(name), preferred);
}

function validFields(
  schemas: Readonly<Record<string, v.GenericSchema>>,
  preferred: AnyArgs,
): AnyArgs {
  const fields = Object.entries(schemas).map(([field, schema]) => {
    const options = 'options' in schema ? (schema.options as readonly never[]) : [];
    const choices = options.map((option: { entries: never }) =>
      schema.type === 'variant' ? validFields(option.entries, preferred) : option,
    );
    const literal = 'literal' in schema ? [schema.literal] : [];
    const bare = 'wrapped' in schema ? (schema.wrapped as v.GenericSchema) : schema;
    const inner = 'entries' in bare ? [validFields(bare.entries as never, preferred)] : [];
    const bytes = [new Uint8Array(9), new Uint8Array(PRF_BYTES)];
    const simple = [
      true,
      1,
      'known',
      MESSAGE,
      KEY,
      TOPIC,
      SITE,
      ...bytes,
      { [TOPIC]: 1 },
      [],
      null,
      '22:00-07:00',
    ];
    const values = [preferred[field], ...choices, ...literal, ...inner, ...simple];
    const fitting = values.filter((value) => value !== undefined && v.is(schema, value));
    assert(fitting.length > 0, `no value fits ${field}`);
    return [field, fitting[0]] as const;
  });
  return Object.fromEntries(fields);
}
