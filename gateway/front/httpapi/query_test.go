package httpapi

import (
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func TestBooleansInAQuery(t *testing.T) {
	for query, want := range map[string]bool{"hand=2&ownSeat=true": true, "hand=2&ownSeat=false": false} {
		request := &wirepb.EventsRequest{}
		if err := fromQuery(query, request); err != nil || request.OwnSeat != want || request.Hand != 2 {
			t.Errorf("%s yields %v, %v", query, request, err)
		}
	}
	if err := fromQuery("ownSeat=yes", &wirepb.EventsRequest{}); err == nil {
		t.Error("ownSeat=yes is accepted")
	}
	shared := &wirepb.SharedRequest{}
	if err := fromQuery("link=true", shared); err != nil || shared.Link != "true" {
		t.Errorf("a text yields %v, %v", shared, err)
	}
}
