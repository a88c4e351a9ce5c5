/** Runs the cases of a program one after another, and prints the title of each before it starts. The first failure ends the program. */
export async function runCases(cases) {
  for (const [title, run] of Object.entries(cases)) {
    console.log(title);
    await run();
  }
  console.log(`${Object.keys(cases).length} cases passed`);
}
