// For a run with --randomize and --resetModules.
const { describeConformance, InputError, verify } = require('composite-finality');

jest.setTimeout(60_000);
jest.useFakeTimers();

const createHooks = () => {
  const states = new Map();
  const unlessReleased = (key, state) => {
    if (states.get(key) === 'released') return 'refused';
    if (states.get(key) !== 'posted') states.set(key, state);
    return 'done';
  };
  return {
    reserve: ({ key, act }) => (act instanceof Object ? unlessReleased(key, 'held') : 'refused'),
    post: ({ key }) => unlessReleased(key, 'posted'),
    release: ({ key }) => states.set(key, 'released') && 'done',
    lookup: ({ key }) => (states.get(key) === 'posted' ? 'done' : 'absent'),
  };
};

for (const name of ['first', 'second', 'third', 'fourth'])
  describeConformance('hooks', createHooks, { describe, it, name, cases: ['hooks-plain'] });

it('shares its classes with an engine that loads later', () => expect(verify('none.json')).rejects.toThrow(InputError));

it('routes the clocks of parties beside the fake timers of Jest', () => {
  expect(require('composite-finality/fake-timers').withFakeTimers).toBeInstanceOf(Function);
});
