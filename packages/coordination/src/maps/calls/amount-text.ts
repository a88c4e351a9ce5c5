/** Returns a number of keys or bytes as a message shows it. */
export function amountOf(count: number, unit: 'keys' | 'bytes'): string {
  return unit === 'keys' || count < 2 ** 20
    ? `${count.toLocaleString('en')} ${unit}`
    : `${(count / 2 ** 20).toFixed(1)} MiB`;
}
