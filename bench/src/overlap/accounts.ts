const accounts = Array.from({ length: 10_000 }, (_, index) => `account-${index}`);

export const anyAccount = (): string => accounts[Math.floor(Math.random() * accounts.length)] as string;

/** The account that pays in each transfer of the row in which all share one key. */
export const hotAccount = 'hot';
