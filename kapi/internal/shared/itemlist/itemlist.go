package itemlist

import "strings"

// A List describes a request that lists independent items, such as groups or
// partitions, and whose response has a result for each.
type List struct{ Request, Response Shape }

// A Shape names the fields that hold and identify the items or the results.
type Shape struct {
	List         string
	Name         string // in an element of List; empty if the elements are strings
	ResourceType string // in an element of List, for configuration resources
	Partitions   string // in an element of List, if the items are partitions
	Index        string // in an element of Partitions; empty if the elements are numbers
}

// ByName describes items that have a name. The arguments are the paths to the name.
func ByName(request, response string) *List {
	var l List
	l.Request.List, l.Request.Name, _ = strings.Cut(request, ".")
	l.Response.List, l.Response.Name, _ = strings.Cut(response, ".")
	return &l
}

// ByResource describes items that are configuration resources.
func ByResource(results string) *List {
	return &List{
		Shape{List: "Resources", Name: "ResourceName", ResourceType: "ResourceType"},
		Shape{List: results, Name: "ResourceName", ResourceType: "ResourceType"},
	}
}

// ByPartition describes items that are partitions, grouped by topic. The other arguments are the
// paths to the partition's index within a topic.
func ByPartition(topicName, request, response string) *List {
	shape := func(path string) Shape {
		partitions, index, _ := strings.Cut(path, ".")
		return Shape{List: "Topics", Name: topicName, Partitions: partitions, Index: index}
	}
	return &List{shape(request), shape(response)}
}

// Paths returns the paths of the fields that s names.
func (s *Shape) Paths() []string {
	paths := []string{s.List}
	for _, name := range []string{s.Name, s.ResourceType, s.Partitions} {
		if name != "" {
			paths = append(paths, s.List+"."+name)
		}
	}
	if s.Index != "" {
		paths = append(paths, s.List+"."+s.Partitions+"."+s.Index)
	}
	return paths
}
