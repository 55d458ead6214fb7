package markup

import (
	"bytes"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// maxPage is the size from which a page gets no further trees.
const maxPage = 64 << 20

// A messageList is the HTML of a sequence of messages, within a size that browsers can show.
type messageList struct {
	bytes.Buffer
	shortGrids bool // show only the first bytes of every message
	incomplete bool // a message was omitted
}

// renderMessages returns what render adds to a list. Trees matter more than bytes,
// so if the bytes of early messages crowd out later ones, it tries again with short grids.
func renderMessages(render func(*messageList) error) ([]byte, error) {
	list := &messageList{}
	if err := render(list); err != nil {
		return nil, err
	}

	if list.incomplete {
		short := &messageList{shortGrids: true}
		if err := render(short); err == nil && !short.incomplete {
			list = short
		}
	}
	return list.Bytes(), nil
}

func (l *messageList) isFull() bool { return l.Len() > maxPage }

// add writes a message. If it follows others and its bytes have no room, it shows only the first few.
func (l *messageList) add(d *layout.Decoded) {
	// Earlier messages count by their HTML, because a few compressed bytes can have a long tree.
	hasRoom := l.Len() == 0 || l.Len()/htmlPerByte+len(d.Bytes) <= maxGrid

	shown := maxGrid
	if l.shortGrids || !hasRoom {
		shown = shortGrid
	}
	limitedExample(&l.Buffer, layout.Title(d.Message), d.Summary(), &d.Tree, shown)
}

// omit writes a note in place of one or more messages.
func (l *messageList) omit(note string) {
	l.WriteString("<p>" + note + "</p>\n")
	l.incomplete = true
}
