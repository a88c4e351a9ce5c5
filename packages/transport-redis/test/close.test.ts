// Goal: a closed connection does not keep the process alive. Method: the test counts the timers of the process.
import test from 'ava';
import { connectionTo } from './open-connection.ts';

const countTimers = () => process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;

test('close: leaves no timer behind if the connection waits for its next attempt', async (t) => {
  const connection = connectionTo(t, '127.0.0.1', 1);
  await new Promise((resolve) => connection.redis.once('end', resolve));
  const withRetryTimer = countTimers();
  await connection.close();
  t.is(countTimers(), withRetryTimer - 1);
});
