/** Like `Promise.then`, but stays synchronous if `make` returns a plain value. */
export function andThen<Value, Result>(
  make: () => Value | Promise<Value>,
  use: (value: Value) => Result | Promise<Result>,
  recover?: (error: unknown) => Result | Promise<Result>,
): Result | Promise<Result> {
  let value: Value | Promise<Value>;
  try {
    value = make();
  } catch (error) {
    if (recover === undefined) throw error;
    return recover(error);
  }
  return value instanceof Promise ? value.then(use, recover) : use(value);
}
