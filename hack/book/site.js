// Makes the copy button of a console block copy only its commands, without the prompts and the output.
"use strict";

// continues reports whether a shell command goes on in the next line.
function continues(command) {
  const hasOpenQuote = command.split("'").length % 2 === 0;
  const hasOpenLoop = /; do$/m.test(command) && !/\bdone\b/.test(command);
  return /[\\|]$/.test(command) || hasOpenQuote || hasOpenLoop;
}

// commandsOf returns the commands of a console block.
function commandsOf(text) {
  const commands = [];
  for (const line of text.split("\n")) {
    if (line.startsWith("$ ")) {
      commands.push(line.slice(2));
    } else if (commands.length > 0 && continues(commands.at(-1))) {
      commands.push(commands.pop() + "\n" + line);
    }
  }
  return commands.join("\n");
}

// mdBook's copy button gets its text from this function.
const wholeText = window.playground_text;
window.playground_text = (block, hidden) => {
  const text = wholeText(block, hidden);
  return block.querySelector("code.language-console") ? commandsOf(text) : text;
};
