/** If the element can be used, the page gets no answer, and so draws nothing, until `goOn` is called. */
function holdStillIfUsable(css) {
  if (!document.querySelector(css)?.matches(':not([aria-disabled=true])')) {
    return false;
  }
  window.still = new Promise((resolve) => (window.goOn = resolve));
  return true;
}
