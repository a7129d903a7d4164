// Three steps as a LangGraph graph with a PostgreSQL checkpointer, and no keys. Started again, it resumes its thread.
// DURABILITY=sync writes each checkpoint before the next step begins; the default does that in the background.
import { Annotation, END, START, StateGraph } from '@langchain/langgraph';
import { PostgresSaver } from '@langchain/langgraph-checkpoint-postgres';

const { SHOP_URL, DATABASE_URL, DURABILITY } = process.env;
const order = process.argv[2];

const step = (path) => async () => {
  const response = await fetch(`${SHOP_URL}${path}`, { method: 'POST', body: JSON.stringify({ order }) });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return { last: (await response.json()).id };
};

const checkpointer = PostgresSaver.fromConnString(DATABASE_URL);
await checkpointer.setup();
const graph = new StateGraph(Annotation.Root({ last: Annotation() }))
  .addNode('order', step('/orders'))
  .addNode('payment', step('/payments'))
  .addNode('shipment', step('/shipments'))
  .addEdge(START, 'order')
  .addEdge('order', 'payment')
  .addEdge('payment', 'shipment')
  .addEdge('shipment', END)
  .compile({ checkpointer });
const config = { configurable: { thread_id: order }, ...(DURABILITY && { durability: DURABILITY }) };
await graph.invoke((await checkpointer.getTuple(config)) ? null : { last: '' }, config);
process.exit(0);
