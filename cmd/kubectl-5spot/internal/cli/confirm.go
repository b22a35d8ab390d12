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

	"golang.org/x/term"
)

// CanAsk reports whether a user can answer on the input. That is false for a pipe, whose content may be the rest of a script.
func CanAsk(in io.Reader) bool {
	file, isFile := in.(*os.File)
	return !isFile || term.IsTerminal(int(file.Fd()))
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
