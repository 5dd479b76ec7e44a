import * as evening from './evening.js';
import * as instances from './instances.js';
import * as locks from './locks.js';
import * as meters from './meters.js';
import * as news from './news.js';
import * as operations from './operations.js';
import * as purchase from './purchase.js';
import * as rush from './rush.js';
import { byId } from './dom.js';

const POLL_MILLIS = 1000;
const RUSH_POLL_MILLIS = 250;

let lastResponse = Date.now();
let timer;
let drawing = false;
let redrawRequested = false;

[rush, evening, locks].forEach((part) => part.start(redraw));
document.addEventListener('visibilitychange', redraw);
redraw();

/** Redraws now, and keeps polling while the page is visible. */
function redraw() {
  clearTimeout(timer);
  if (drawing) {
    redrawRequested = true;
  } else if (!document.hidden) {
    draw();
  }
}

async function draw() {
  drawing = true;
  redrawRequested = false;
  let pause = POLL_MILLIS;
  try {
    const { all, self } = await instances.refresh();
    const rushing = await rush.refresh(self.ready);
    await evening.refresh(locks.draw(all, self.ready));
    operations.draw(self);
    await purchase.refresh();
    await news.refresh(self);
    await meters.refresh();
    pause = rushing ? RUSH_POLL_MILLIS : POLL_MILLIS;
    connected();
  } catch (problem) {
    disconnected(problem);
  }
  drawing = false;
  if (!document.hidden) {
    timer = setTimeout(draw, redrawRequested ? 0 : pause);
  }
}

function connected() {
  lastResponse = Date.now();
  byId('banner').hidden = true;
  byId('node').dataset.live = 'yes';
}

function disconnected(problem) {
  console.warn(problem);
  const age = Math.round((Date.now() - lastResponse) / 1000);
  byId('banner').textContent = `The box office does not respond. The data is ${age} s old. Retrying.`;
  byId('banner').hidden = false;
  byId('node').dataset.live = 'no';
}
