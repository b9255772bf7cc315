package buckets

import (
	"context"
	"fmt"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/store"
)

type others = store.Buckets

// catalogue is a fake bucket that holds only object names. It counts the queries and the rows read.
type catalogue struct {
	others
	names         []string // sorted
	queries, rows int
}

func (c *catalogue) Objects(_ context.Context, _ uint64, prefix, from string, limit int) (all []store.Object, _ error) {
	c.queries++
	at, _ := slices.BinarySearch(c.names, max(from, prefix))
	for ; at < len(c.names) && len(all) < limit && strings.HasPrefix(c.names[at], prefix); at++ {
		all = append(all, store.Object{Name: c.names[at]})
	}
	c.rows += len(all)
	return all, nil
}

// TestFolders lists common prefixes (folders) of all sizes, page by page. Their objects must not be listed, and most must not be read.
func TestFolders(t *testing.T) {
	for _, c := range []struct{ folders, objects, files int }{{900, 1, 90}, {900, 3, 0}, {300, 40, 5}, {200, 2000, 9}, {1, 50_000, 0}, {0, 0, 30}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			all, want := &catalogue{}, []string{}
			for i := range c.folders {
				want = append(want, fmt.Sprintf("x/%04d/", i))
				for n := range c.objects {
					all.names = append(all.names, fmt.Sprintf("x/%04d/%05d", i, n))
				}
			}
			for i := range c.files {
				all.names = append(all.names, fmt.Sprintf("x/%04d", i*7))
				want = append(want, fmt.Sprintf("x/%04d", i*7))
			}
			all.names = append(all.names, "w", "y")
			slices.Sort(all.names)
			slices.Sort(want)
			for _, most := range []int{7, 100, 1000} {
				s := &Server{cfg: Config{Names: all}}
				a := &request{r: httptest.NewRequestWithContext(t.Context(), "GET", "/", nil), query: url.Values{"prefix": {"x/"}, "delimiter": {"/"}}}
				all.queries, all.rows = 0, 0
				got, pages := []string{}, 0
				for from, more := "", true; more; pages++ {
					names, folders, next, err := s.names(a, from, most)
					if err != nil || len(names)+len(folders) > most {
						t.Fatal(len(names), len(folders), err)
					}
					for _, o := range names {
						got = append(got, o.Name)
					}
					got = append(got, folders...)
					from, more = next, next != ""
				}
				if slices.Sort(got); !slices.Equal(got, want) {
					t.Errorf("%d at a time: %d are listed, want %d", most, len(got), len(want))
				}
				if few := 15*len(want) + 3*most + 10*pages; all.rows > few {
					t.Errorf("%d at a time: %d rows are read in %d queries to list %d, want at most %d", most, all.rows, all.queries, len(want), few)
				}
			}
		})
	}
}
