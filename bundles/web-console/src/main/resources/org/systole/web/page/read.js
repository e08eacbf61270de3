// Asks the node for what it does not tell by itself.

/** What is at the path; what keeps us from it is thrown as a sentence. */
export async function read(path) {
  let answer;
  try {
    answer = await fetch(path);
  } catch {
    throw new Error("The node is not responding.");
  }
  const said = await answer.json();
  if (!answer.ok) throw new Error(said.error);
  return said;
}
