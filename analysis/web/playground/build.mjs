// SPDX-License-Identifier: Apache-2.0
// node build.mjs MODULES OUT: bundles src/ and the scenarios into one page, OUT, which lacks only the module and the opening
// scenario. tests/browser checks that dist/playground.html matches the sources.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { bundler, SCRIPT, STYLE } from "../viewer/bundle.mjs";

const [modules, out] = process.argv.slice(2);
const here = dirname(fileURLToPath(import.meta.url));
const scenarios = join(here, "..", "..", "..", "scenarios");
const bundle = bundler(modules);

const unindented = (...path) => readFileSync(join(...path), "utf8").replace(/^ +/gm, "");  // only programs read these texts
const read = (...path) => unindented(scenarios, ...path).replace(/^(?:\/\/|"\$schema": ).*\n/gm, "");
const questions = JSON.parse(read("stories", "stories.json"))
  .map(({ holds, file, ...question }) => ({ ...question, name: file.replace(".json", ""), scenario: read("stories", file) }));
const notebooks = join(scenarios, "..", "notebooks");
const lessons = readdirSync(notebooks).filter((file) => /^\d\d_.*\.py$/.test(file)).sort()
  .map((file) => ({ title: /^# # (.*)/m.exec(unindented(notebooks, file))[1], file: file.replace(".py", ".ipynb") }));
const cafe = (name) => unindented(here, "cafe", `${name}.json`);
const known = { first: read("playground.json"), cafe: { one: cafe("one-book"), three: cafe("three-books") }, group: JSON.parse(cafe("group")),
  course: { questions, lessons } };

const parts = {
  STYLE: await bundle(join(here, "src", "page.css"), STYLE),
  SCENARIOS: JSON.stringify(known).replaceAll("<", "\\u003c"),
  WORKER: await bundle(join(here, "src", "worker.ts"), SCRIPT),
  SCRIPT: await bundle(join(here, "src", "main.ts"), SCRIPT),
};
let page = unindented(here, "src", "page.html");
for (const [name, text] of Object.entries(parts)) page = page.replace(`%${name}%`, () => text);
writeFileSync(out, page);
