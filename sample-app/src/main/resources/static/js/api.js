/** An answer other than success, in the server's words. */
export class Refused extends Error {}

const PATIENCE = 5000;

async function request(path, options) {
  const response = await fetch(path, { headers: { Accept: 'application/json' }, ...options });
  return { response, body: await response.json().catch(() => ({})) };
}

async function send(path, options) {
  const { response, body } = await request(path, options);
  if (!response.ok) {
    throw new Refused(body.detail ?? `${response.status} from ${path}`);
  }
  return body;
}

const read = (path) => send(path, { signal: AbortSignal.timeout(PATIENCE) });
const write = (path, query, method = 'POST') => send(`${path}?${new URLSearchParams(query)}`, { method });

export const rushes = () => read('api/rushes');
export const show = (id) => read(`api/shows/${id}`);
export const books = () => read('api/shows/evening/books');
export const news = () => read('api/news');
export const story = (path) => read(path);
export const instances = () => read('api/instances');
export const crashOffer = () => read('api/demo/crash');
export const meter = (name) => read(`actuator/metrics/${name}?tag=name:seat`);

export const rush = (locked, buyers, seats) => write('api/rush', { locked, buyers, seats });
export const hold = (seconds) => write('api/demo/hold', { seconds });
export const reserve = (seat, buyer) => write(`api/seats/${seat}/reservation`, { buyer });
export const release = (seat, buyer) => write(`api/seats/${seat}/reservation`, { buyer }, 'DELETE');

export const buy = (seat, buyer, trouble) => purchase(`api/seats/${seat}/purchase`, { buyer, trouble });
export const buyAndCrash = (seat, buyer) => purchase('api/demo/crash', { seat, buyer });

/** Resolves also if the purchase failed: to the words for the buyer if there are any, and to where its story is told. */
async function purchase(path, query) {
  const { response, body } = await request(`${path}?${new URLSearchParams(query)}`, { method: 'POST' });
  const problem = response.ok ? null : (body.detail ?? `${response.status} from the box office`);
  return { problem, story: response.headers.get('Location')?.replace(/^\//, '') };
}
