// SPDX-License-Identifier: Apache-2.0
// Goal: a student sees where a run of the last project failed, steps back from there, and reads the
// state of each machine. Method: the page that the command writes, in a headless Chromium.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, before, test } from "node:test";
import { Browser } from "./browser.mjs";

const LOG = `from faultline.project import Node
class Log(Node):
    def start(self, disk):
        self.entries = []
        self.note = "</script><img src=x onerror=alert(1)>"
    def append(self, request, entry):
        print("<b>" + entry)
        self.entries.append(entry)
        self.answer(request, len(self.entries) - 1)
    def committed(self):
        return self.entries
`;
const folder = mkdtempSync(join(tmpdir(), "faultline-project-"));
let browser;

before(async () => {
  writeFileSync(join(folder, "log.py"), LOG);
  const run = spawnSync("python3", ["-B", "-m", "faultline.project", "test", folder], {
    encoding: "utf8", env: { ...process.env, PYTHONPATH: resolve(import.meta.dirname, "../../analysis/python") } });
  assert.equal(run.status, 1, run.stdout + run.stderr);
  browser = await Browser.start();
});
after(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

const text = (selector) => `document.querySelector(${JSON.stringify(selector)}).innerText`;

for (const [width, dark] of [[1400, false], [400, true]])
  test(`the failure is told and can be stepped through at ${width} pixels${dark ? ", in the dark" : ""}`, async () => {
    const page = await browser.open(join(folder, "failure.html"), { width, height: 900, dark });
    assert.match(await page.evaluate(text("h1")), /^'A' was acked at offset 0, but consumers of n1 see '.*' there$/);
    assert.equal(await page.evaluate(`document.querySelectorAll("svg text.broken").length`), 1);
    assert.ok(await page.evaluate(`document.documentElement.scrollWidth <= innerWidth`), "the page is wider than its window");
    const last = await page.evaluate(text("#step"));
    await page.evaluate(`document.querySelector("#story button").click()`);
    const first = await page.evaluate(text("#step"));
    assert.notEqual(first, last);
    assert.match(await page.evaluate(text("#memories")), /entries/);
    await page.key("ArrowRight");
    assert.notEqual(await page.evaluate(text("#step")), first);
    assert.deepEqual(page.complaints, []);
    assert.equal(page.requests.filter((one) => !one.startsWith("file:") && !one.startsWith("data:")).length, 0);
  });

test("what a student wrote stays text", async () => {
  const page = await browser.open(join(folder, "failure.html"));
  assert.equal(await page.evaluate(`document.querySelectorAll("img, #columns b b").length`), 0);
  assert.match(await page.evaluate(text("#memories")), /<img src=x/);
});
