/** The members of a file for `programs/tcc.mjs`. */
export const tccFile = (env: Readonly<Record<string, string>>, abort: object = { xid: '{order}' }): object => ({
  env: { TOKEN: 'a-secret-token' },
  serve: { run: 'node tcc.mjs', port: 'env:PORT', env: { DIR: '{dir}', ...env }, headers: { token: '{env.TOKEN}' } },
  effects: {
    stock: {
      prepare: { call: 'POST /try', body: { xid: '{order}', amount: 60 } },
      commit: { call: 'POST /confirm', body: { xid: '{order}' } },
      abort: { call: 'POST /cancel', body: abort },
      list: {
        call: 'GET /branches/{order}',
        state: '/state',
        held: ['tried'],
        stands: ['confirmed'],
        gone: ['cancelled'],
      },
    },
  },
});
