// The parts of lit-html that the page uses. The build puts them into lit/.

export { html, nothing, render } from "../lit/lit-html.js";
export { keyed } from "../lit/directives/keyed.js";
export { live } from "../lit/directives/live.js";
export { repeat } from "../lit/directives/repeat.js";
