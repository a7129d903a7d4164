export default { test: { sequence: { concurrent: true, shuffle: true } } };
