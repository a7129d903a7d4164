// A job that pays a seller, with a bug that pays twice.
// Exit codes: 0 paid; 1 refused, and nothing was paid; 75 not known, so run the job again.
const order = process.argv[2];

try {
  const response = await fetch(`${process.env.BANK_URL}/payouts`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ order, amount: 900 }),
  });
  const payout = await response.json();
  if (response.ok && payout.id) process.exit(0);
  process.exit(response.status === 402 ? 1 : 75);
} catch {
  process.exit(75);
}
