// Whoever changes the model calls redraw. Several calls in a row render the page once.

let draw;
let due = false;

export function onRedraw(listener) {
  draw = listener;
}

export function redraw() {
  if (due) return;
  due = true;
  queueMicrotask(() => {
    due = false;
    draw();
  });
}
