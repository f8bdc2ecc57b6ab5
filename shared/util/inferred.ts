/** Types derived from valibot schemas, so that fields are declared once. */
import type * as v from 'valibot';

type DeepReadonly<Value> = { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> };

/** The read-only type of the plain data that a schema yields. */
export type Inferred<Schema extends v.GenericSchema> = DeepReadonly<v.InferOutput<Schema>>;
