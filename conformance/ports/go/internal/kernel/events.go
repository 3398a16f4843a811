package kernel

import "strconv"

// EventLog collects the lines that --events prints: one JSON object for each
// event ("Events" in the contract).
type EventLog struct {
	lines []byte
}

// Emit appends the line for an event at tick t. members are its other fields, as
// alternating names and values.
func (l *EventLog) Emit(t uint64, kind string, members ...any) {
	line := append(Object{"kind", kind, "tick", t}, members...)
	l.lines = append(line.appendTo(l.lines), '\n')
}

// Object is a JSON object, stored as alternating names and values. A value is an
// integer, a bool, nil, an Object, or a string that needs no escaping.
type Object []any

func (o Object) appendTo(b []byte) []byte {
	b = append(b, '{')
	for i, member := range o {
		if isName := i%2 == 0; isName && i > 0 {
			b = append(b, ',')
		} else if !isName {
			b = append(b, ':')
		}
		b = appendValue(b, member)
	}
	return append(b, '}')
}

func appendValue(b []byte, value any) []byte {
	switch v := value.(type) {
	case nil:
		return append(b, "null"...)
	case bool:
		return strconv.AppendBool(b, v)
	case int:
		return strconv.AppendInt(b, int64(v), 10)
	case uint32:
		return strconv.AppendUint(b, uint64(v), 10)
	case uint64:
		return strconv.AppendUint(b, v, 10)
	case string:
		return strconv.AppendQuote(b, v)
	case Object:
		return v.appendTo(b)
	default:
		panic("a value of another type in an event")
	}
}
