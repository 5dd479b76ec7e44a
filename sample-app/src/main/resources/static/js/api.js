/** An error response. The message comes from the server. */
export class Refused extends Error {}

const TIMEOUT_MILLIS = 5000;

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

const read = (path) => send(path, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
const write = (path, query, method = 'POST') => send(`${path}?${new URLSearchParams(query)}`, { method });

export const rushes = () => read('api/rushes');
export const show = (id) => read(`api/shows/${id}`);
export const books = () => read('api/shows/evening/books');
export const news = () => read('api/news');
export const timeline = (path) => read(path);
export const instances = () => read('api/instances');
export const crashButtonState = () => read('api/demo/crash');
export const meter = (name) => read(`actuator/metrics/${name}`);
export const printer = () => read('api/printer');
export const conversation = (id) => read(`api/conversations/${id}`);
export const booking = () => read('api/booking');
export const links = () => read('api/links');

export const rush = (locked, buyers, seats) => write('api/rush', { locked, buyers, seats });
export const hold = (seconds) => write('api/demo/hold', { seconds });
export const print = () => write('api/printer', {});
export const ask = (delaySeconds) => write('api/conversations', { delaySeconds });
export const askWithListener = () => write('api/conversations/with-listener', {});
export const cutLink = (instance, seconds) => write(`api/links/${instance}/cut-link`, { seconds });
export const setConditions = (cardValid, paper) => write('api/booking/conditions', { cardValid, paper }, 'PUT');
export const fire = (event) => write('api/booking', { event });
export const payTwice = () => write('api/booking/race', {});
export const cutOff = (instance) => write(`api/links/${instance}/cut`, {});
export const reconnect = (instance) => write(`api/links/${instance}/cut`, { seconds: 0 });
export const reserve = (seat, buyer) => write(`api/seats/${seat}/reservation`, { buyer });
export const release = (seat, buyer) => write(`api/seats/${seat}/reservation`, { buyer }, 'DELETE');

export const buy = (seat, buyer, fault) => purchase(`api/seats/${seat}/purchase`, { buyer, fault });
export const buyAndCrash = (seat, buyer) => purchase('api/demo/crash', { seat, buyer });

/** Resolves even if the purchase fails: to the error message, if any, and the path of the purchase's timeline. */
async function purchase(path, query) {
  const { response, body } = await request(`${path}?${new URLSearchParams(query)}`, { method: 'POST' });
  const problem = response.ok ? null : (body.detail ?? `${response.status} from the box office`);
  return { problem, timeline: response.headers.get('Location')?.replace(/^\//, '') };
}
