package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/kgen-go/kgen/cmd/internal/base"
)

func completionCommand() *base.Command {
	return &base.Command{
		Usage: "completion bash|zsh|fish",
		Short: "print a shell completion script",
		Long: named(`Completion prints a script that lets a shell complete commands, flags, their values,
and the names of APIs and messages. To load it in every new shell, add one of these
lines to its configuration. For bash, in ~/.bashrc:

	eval "$(TOOL completion bash)"

For zsh, in ~/.zshrc after compinit:

	source <(TOOL completion zsh)

For fish, in ~/.config/fish/config.fish:

	TOOL completion fish | source
`),
		Options: func() base.Options { return &completionOptions{} },
	}
}

type completionOptions struct {
	base.NoFlags
	shell string
}

// completionScripts has the script for each shell. They call "TOOL __complete
// SHELL WORDS", with the words after TOOL up to the one to complete. It prints one
// candidate per line. If there are none, the shell completes file names.
// TOOL stands for the name of the tool, and FUNC for that name as an identifier.
//
// The script for bash copies the words before it sets IFS, or bash 3.2, which macOS has, would join them.
var completionScripts = map[string]string{
	"bash": `_FUNC() {
	local words=("${COMP_WORDS[@]:1:COMP_CWORD}")
	local IFS=$'\n'
	COMPREPLY=($("${COMP_WORDS[0]}" __complete bash "${words[@]}" 2>/dev/null))
}
complete -o default -F _FUNC TOOL
`,
	"zsh": `_FUNC() {
	local -a candidates
	candidates=("${(@f)$("${words[1]}" __complete zsh "${(@)words[2,CURRENT]}" 2>/dev/null)}")
	if [[ -n "$candidates" ]]; then
		_describe TOOL candidates
	else
		compset -P '-*=' # complete only the path after a flag
		_files
	fi
}
compdef _FUNC TOOL
`,
	"fish": `function __FUNC_complete
	set -l words (commandline -opc) (commandline -ct)
	set -l candidates ($words[1] __complete fish $words[2..] 2>/dev/null)
	if set -q candidates[1]
		printf '%s\n' $candidates
	else
		set -l flag (string match -r -- '^-[^=]*=' (commandline -ct))
		printf '%s\n' "$flag"(__fish_complete_path (string replace -- "$flag" '' (commandline -ct)))
	end
end
complete -c TOOL -f -a '(__FUNC_complete)'
`,
}

func (opts *completionOptions) Complete(args []string) error {
	if len(args) != 1 {
		return errors.New("completion takes the name of one shell: bash, zsh or fish")
	}
	opts.shell = args[0]
	if completionScripts[opts.shell] == "" {
		return fmt.Errorf("unknown shell %q; want bash, zsh or fish", opts.shell)
	}
	return nil
}

func (opts *completionOptions) Run(std base.Stdio) error {
	script := strings.ReplaceAll(named(completionScripts[opts.shell]), "FUNC", strings.ReplaceAll(base.Program, "-", "_"))
	_, err := io.WriteString(std.Out, script)
	return err
}
