/** An error below a form's fields, announced to screen readers. Renders nothing for null. */
export function FieldError({ message }: { readonly message: string | null }) {
  if (message === null) return null;
  return (
    <p className="field-error" role="alert">
      {message}
    </p>
  );
}
