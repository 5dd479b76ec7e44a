/** If the element is enabled, delays all responses until `resumeResponses` is called, so that the page does not redraw. */
function freezeIfUsable(css) {
  if (!document.querySelector(css)?.matches(':not([aria-disabled=true])')) {
    return false;
  }
  window.responseGate = new Promise((resolve) => (window.resumeResponses = resolve));
  return true;
}
