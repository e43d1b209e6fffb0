// SPDX-License-Identifier: Apache-2.0
// Keeps the page's links working wherever it is opened: on a web server, as a downloaded file, or in a notebook's frame.
import { find, make } from "./dom.js";

const PLANNER = "#planner";
const isPublished = (): boolean => /^https?:$/.test(location.protocol);

// A sentence to show with a link to this page. It is empty if the link works for everybody.
export const linkCaveat = (): string => isPublished() ? "" :
  " This page is not on a web server: others must add the part from # onwards to the address of their own copy.";

export function prepareLinks(isRelease: boolean): void {
  // In a frame without an address, "#play" would otherwise refer to the notebook around it.
  if (location.href.startsWith("about:srcdoc")) document.head.append(make("base", { href: "about:srcdoc" }));
  // The planner is a second file. A published folder has it; a downloaded page can only say where to get it.
  const dialog = find<HTMLDialogElement>("planner-help");
  for (const link of document.querySelectorAll<HTMLAnchorElement>(`a[href="${PLANNER}"]`)) {
    link.hidden = !isRelease;
    if (isPublished()) link.href = "planner.html";
    else link.onclick = (event) => { event.preventDefault(); dialog.showModal(); };
  }
  if (location.hash === PLANNER) dialog.showModal();
}
