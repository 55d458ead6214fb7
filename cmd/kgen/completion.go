package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
)

var completionCommand = base.Command{
	Usage: "completion bash|zsh|fish",
	Short: "print a shell completion script",
	Long: `Completion prints a script that lets a shell complete commands, flags, their values,
and the names of APIs and messages. To load it in every new shell, add one of these
lines to its configuration. For bash, in ~/.bashrc:

	eval "$(kgen completion bash)"

For zsh, in ~/.zshrc after compinit:

	source <(kgen completion zsh)

For fish, in ~/.config/fish/config.fish:

	kgen completion fish | source
`,
	Options: func() base.Options { return &completionOptions{} },
}

type completionOptions struct {
	base.NoFlags
	shell string
}

// completionScripts has the script for each shell. They call "kgen __complete
// SHELL WORDS", with the words after kgen up to the one to complete. It prints one
// candidate per line. If there are none, the shell completes file names.
//
// The script for bash copies the words before it sets IFS, or bash 3.2, which macOS has, would join them.
var completionScripts = map[string]string{
	"bash": `_kgen() {
	local words=("${COMP_WORDS[@]:1:COMP_CWORD}")
	local IFS=$'\n'
	COMPREPLY=($("${COMP_WORDS[0]}" __complete bash "${words[@]}" 2>/dev/null))
}
complete -o default -F _kgen kgen
`,
	"zsh": `_kgen() {
	local -a candidates
	candidates=("${(@f)$("${words[1]}" __complete zsh "${(@)words[2,CURRENT]}" 2>/dev/null)}")
	if [[ -n "$candidates" ]]; then
		_describe kgen candidates
	else
		compset -P '-*=' # complete only the path after a flag
		_files
	fi
}
compdef _kgen kgen
`,
	"fish": `function __kgen_complete
	set -l words (commandline -opc) (commandline -ct)
	set -l candidates ($words[1] __complete fish $words[2..] 2>/dev/null)
	if set -q candidates[1]
		printf '%s\n' $candidates
	else
		set -l flag (string match -r -- '^-[^=]*=' (commandline -ct))
		printf '%s\n' "$flag"(__fish_complete_path (string replace -- "$flag" '' (commandline -ct)))
	end
end
complete -c kgen -f -a '(__kgen_complete)'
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
	_, err := io.WriteString(std.Out, completionScripts[opts.shell])
	return err
}
