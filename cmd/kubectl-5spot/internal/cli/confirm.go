/*
Copyright 2026 The 5-Spot Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
)

// CanAsk reports whether a user can answer on the input. That is false for a pipe, whose content may be the rest of a script.
func CanAsk(in io.Reader) bool {
	file, isFile := in.(*os.File)
	return !isFile || term.IsTerminal(int(file.Fd()))
}

// AnswersTo returns the input of a user who sees the prompt, or nil if the prompt goes to a file or a pipe. If in belongs
// to a script, as with xargs, the user answers at the terminal of the prompt.
func AnswersTo(prompt io.Writer, in io.Reader) io.Reader {
	screen, isFile := prompt.(*os.File)
	switch {
	case isFile && !CanAsk(screen):
		return nil
	case CanAsk(in):
		return in
	case isFile:
		return screen
	}
	return nil
}

// Confirm asks a question, and returns nil if the user answers yes.
func Confirm(in io.Reader, prompt io.Writer, question string) error {
	fmt.Fprintf(prompt, "%s Type yes to continue: ", question)
	answer, _ := bufio.NewReader(in).ReadString('\n') // After an error, the answer is incomplete.
	if !strings.EqualFold(strings.TrimSpace(answer), "yes") {
		return errors.New("the answer was not yes")
	}
	return nil
}

// ConfirmChange asks a user at a terminal before a command changes anything. A script continues without the question.
func ConfirmChange(cmd *cobra.Command, question string) error {
	answers := AnswersTo(cmd.ErrOrStderr(), cmd.InOrStdin())
	if answers == nil {
		return nil
	}
	if err := Confirm(answers, cmd.ErrOrStderr(), question); err != nil {
		return fmt.Errorf("nothing was changed, because %w", err)
	}
	return nil
}
