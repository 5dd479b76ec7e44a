import { byId } from './dom.js';

const links = [...document.querySelectorAll('.tabs a')];

let open = links[0];

/** The name of the open tab. The fragment of the address selects it. */
export const current = () => open.hash.slice(1);

export function start(redraw) {
  window.addEventListener('hashchange', () => {
    draw();
    redraw();
  });
  draw();
}

function draw() {
  open = links.find((link) => link.hash === location.hash) ?? open;
  for (const link of links) {
    link.ariaCurrent = link === open ? 'page' : null;
    byId(`${link.hash.slice(1)}-tab`).hidden = link !== open;
  }
}
