// Shows the test the money. Here `providerUrl` leads directly to the service, so these requests meet no fault.

export const ledger = {
  open: ({ providerUrl, account, funds }) =>
    fetch(`${providerUrl}/accounts/${account}`, { method: 'PUT', body: JSON.stringify({ funds }) }),
  balance: async ({ providerUrl, account }) => (await fetch(`${providerUrl}/accounts/${account}`)).json(),
};
