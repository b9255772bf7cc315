package scripttest

import "strings"

// variant is one configuration of the puppet game (puppet_test.go).
type variant struct {
	settings  string // in the format of a worker's description
	functions []string
	traits    string // the game's expected traits, as func describe formats them
	cases     map[string]story
}

// story is the script of a hand: pairs of an action and its expected outcome; see perform and summary.
type story []string

const (
	unlisted = "NOT_OFFERED: this is not one of the legal moves"
	optional = `{"optional":true}`
	day      = `"phase":{"key":"day","limit_ms":6000}`
)

var variants = map[string]variant{
	"five functions": {
		settings: `{"name":"puppet","min_seats":1,"max_seats":16}`,
		traits:   `points, limit 30s, reserve 0s, no bots true, forfeits true, {}`,
		cases: map[string]story{
			"prompts and events": {
				`deal 3 {"active":[0,1]}`, "0#1 1#2",
				`move 0 {"own":["a","",""]}`, "0#3 1#2 told 0",
				`move 1 {}`, "0#3 1#4",
				`move 1 {"note":"x","reject":"no"}`, "NOT_OFFERED: no",
				`move 1 null`, "MOVE_MALFORMED: a move is one JSON value other than null",
				`move 1 {"active":[2],"note":"x"}`, "2#5 told 0 1 2 public x",
				`expire`, "NOT_OFFERED: the hand has no timed phase",
				`timeout 0`, "PROMPT_GONE: seat 0 may not move now",
				`move 2 {"active":[]}`, "fails",
				`move 2 {"result":[1,2]}`, "fails",
				`move 2 {"result":[1,2,3]}`, "result [1 2 3]",
			},
			"players, data and time": {
				`deal 16 {"active":[1,15]}`, "1#1 15#2",
				`move 15 {"look":true}`, `1#1 15#3 told 0 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 public ["9007199254741007","茶15",15,{"deck":15},[1,15],1500,true]`,
			},
			"a bot has no id":      {`deal 1 {"active":[0]}`, "0#1", `move 0 {"look":true}`, `0#2 told 0 public ["","",0,null,[0],1500,true]`},
			"no validation":        {`validate 2 {}`, "no validation"},
			"alone":                {`deal 1 {"active":[0]}`, "0#1", `timeout 0`, "result [0] by timeout"},
			"one of two is late":   {`deal 2 {"active":[0,1]}`, "0#1 1#2", `timeout 0`, "result [0 1] by timeout"},
			"both are late":        {`deal 2 {"active":[0,1]}`, "0#1 1#2", `timeout 1 0`, "result [0 0] by timeout"},
			"two of three":         {`deal 3 {"active":[0,1,2]}`, "0#1 1#2 2#3", `timeout 0 2`, "result [0 1 0] by timeout"},
			"the rest are late":    {`deal 3 {"active":[0,1,2]}`, "0#1 1#2 2#3", `timeout 0`, "1#2 2#3", `timeout 1 2`, "result [0 1 1] by timeout"},
			"the late seat blocks": {`deal 3 {"active":[0,1]}`, "0#1 1#2", `timeout 0`, "1#2", `move 1 {"active":[0]}`, "result [0 1 1] by timeout"},
			"the others play on": {
				`deal 4 {"active":[0,1,2]}`, "0#1 1#2 2#3", `timeout 1`, "0#1 2#3",
				`move 0 {}`, "0#4 2#3", `move 2 {"result":[5,9,3,4]}`, "result [5 2 3 4]",
			},
			"auto-play waits for the deadline": {`deal 2 {"active":[0]}`, "0#1", `auto 0`, "0#2 waits", `move 0 {}`, "0#3", `auto 0`, "0#4 waits", `timeout 0`, "result [0 1] by timeout"},
			"a resigned seat does not wait":    {`deal 3 {"active":[0,1]}`, "0#1 1#2", `resign 0`, "0#1 1#2", `auto 0`, "0#3 waits 1#2", `auto 0`, "1#2"},
			"a table of release 0.3.0":         {`old 3 {"active":[0,1]}`, "0#1 1#2", `auto 1`, "result [1 0 1]"},
		},
	},
	"all functions": {
		settings:  `{"name":"puppet","min_seats":2,"max_seats":4,"scoring":"ranks","limit_ms":9000}`,
		functions: []string{"moves", "stage", "prompt", "phase", "expire", "unrated", "resign", "timeout", "validate"},
		traits:    `ranks, limit 9s, reserve 0s, no bots false, forfeits false, {TakesData:true}`,
		cases: map[string]story{
			"validation": {`validate 3 {}`, "valid", `validate 3 {"reject":"too few cards"}`, "too few cards for 3"},
			"unrated":    {`deal 2 {"active":[0],"unrated":true}`, "0#1", `move 0 {"result":[1,1]}`, "result [1 1] unrated"},
			"stage and moves": {
				`deal 2 {"active":[0,1]}`, "0#1 1#2", `move 0 {"stage":1}`, "0#3 1#4",
				`move 0 {"moves":[{}]}`, "0#5 1#6", `move 0 {"stage":2}`, "NOT_OFFERED: this is not one of the legal moves",
			},
			"the timeout function acts for a seat without a legal move": {
				`strict 2 {"active":[0],"note":"","on_timeout":{"active":[1],"moves":[{}]}}`, "0#1 blocked []", `move 0 {}`, unlisted, `timeout 0`, "1#2",
			},
			"a phase does not wait for such a seat": {
				`strict 2 {"active":[0,1],"prompts":[{},` + optional + `],` + day + `}`, "1#1 optional blocked [] phase 1 6s", `move 1 {}`, unlisted,
			},
			"a limit per prompt": {
				`deal 2 {"active":[0,1],"prompts":[{"limit_ms":86400000},{}]}`, "0#1 24h0m0s 1#2",
				`move 0 {"prompts":[{"limit_ms":1},` + optional + `]}`, "0#3 1ms 1#4 optional",
				`move 0 {"prompts":[{"limit_ms":86400001},{}]}`, "fails",
				`move 0 {"prompts":[{"limit_ms":-1},{}]}`, "fails",
				`move 0 {"prompts":[` + optional + `,` + optional + `]}`, "fails",
			},
			"moves do not extend a phase": {
				`deal 2 {"active":[0,1],"prompts":[` + optional + `,` + optional + `],` + day + `}`, "0#1 optional 1#2 optional phase 1 6s",
				`move 0 {}`, "0#3 optional 1#2 optional phase 1 6s",
				`expire`, "0#4 optional 1#5 optional phase 2 6s",
				`move 0 {"phase":{"key":"dusk","limit_ms":5}}`, "0#6 optional 1#7 optional phase 3 5ms",
				`move 0 {"phase":{"key":"idle","limit_ms":5,"keep_prompts":true}}`, "0#8 optional 1#7 optional phase 4 5ms",
				`move 0 {"phase":{"key":"x","limit_ms":0}}`, "fails",
				`move 0 {"on_expire":{"result":[2,1]}}`, "0#9 optional 1#7 optional phase 4 5ms",
				`expire`, "result [2 1]",
			},
			"a pause": {
				`deal 2 {"active":[],` + day + `,"on_expire":{"active":[1],"phase":null}}`, "phase 1 6s",
				`expire`, "1#1", `move 1 {"active":[],` + day + `}`, "phase 2 6s",
			},
			"a secret move tells nobody else": {
				`deal 3 {"active":[1,2],"prompts":[{},{"secret":true},{}]}`, "1#1 secret 2#2",
				`move 1 {"active":[2],"own":["","done",""]}`, "2#2 told 1",
			},
			"a timeout function": {
				`deal 3 {"active":[0,1],"on_timeout":{"active":[2]},"prompts":[{},{"limit_ms":700},{}]}`, "0#1 1#2 700ms",
				`timeout 1`, "0#1 told 0 1 2 public seat 1 first of 1 after 700", `timeout 0`, "2#3",
			},
			"auto-play does not lose by the timeout function": {
				`deal 2 {"active":[0],"on_timeout":{"result":[2,1]}}`, "0#1", `auto 0`, "0#2 waits",
				`timeout 0`, "told 0 1 public seat 0 first of 0 after 9000 result [2 1]",
			},
			"auto-play may win by it": {
				`deal 2 {"active":[0],"note":"","on_timeout":{"result":[1,2]}}`, "0#1", `auto 0`, "result [1 2]",
			},
			"resign removes a seat that forfeits": {
				`deal 4 {"active":[1],"on_resign":{"active":[2]}}`, "1#1", `timeout 1`, "2#2", `resign 1`, "2#2",
				`move 2 {"result":[4,1,2,2]}`, "result [3 4 1 1]",
			},
			"resign does not rank simultaneous forfeits": {
				`deal 4 {"active":[0,1],"on_resign":{"result":[1,2,3,4]}}`, "0#1 1#2", `timeout 0 1`, "result [3 3 1 2] by timeout",
			},
		},
	},
	"rounds": {
		settings:  `{"name":"puppet","min_seats":2,"max_seats":4,"hands":10000,"open_seats":true,"draw_offers":true,"perfect_information":true,"bot_strength":"weak"}`,
		functions: []string{"carry", "round_over", "finished"},
		traits: `points, limit 30s, reserve 0s, no bots true, forfeits true, ` +
			`{BotStrengths:[weak] Carries:true DrawOffers:true EndsRound:true Hands:10000 OpenSeats:true PerfectInformation:true}`,
		cases: map[string]story{
			"an open table without resign": {`open 2 {"active":[0,1],"goal":9}`, "0#1 1#2", `timeout 0`, "result [0 1] by timeout"},
			"the first hand":               {`first 2 {"active":[1]}`, "1#1", `move 1 {"recall":true}`, `1#2 told 0 1 public [1,[0,0],null,false,2]`},
			"a later hand":                 {`later 3 {"active":[1]}`, "1#1", `move 1 {"recall":true}`, `1#2 told 0 1 2 public [7,[10,20,30],{"bag":"茶"},true,4]`},
			"totals include the hand": {
				`later 2 {"active":[0],"carry":"x\ny","goal":25}`, "0#1",
				`move 0 {"result":[14,4]}`, `result [14 4] carry ["x\ny",[24,24]]`, `look`, `result [14 4] carry ["x\ny",[24,24]]`,
			},
			"the rules end the round": {
				`later 2 {"active":[0],"goal":25}`, "0#1", `move 0 {"result":[15,0]}`, "result [15 0] round over", `look`, "result [15 0] round over",
			},
			"a forfeit keeps the carried value, and may end the round": {
				`later 2 {"active":[0],"carry":1,"goal":21}`, "0#1",
				`timeout 0`, `result [0 1] by timeout carry {"bag":"茶"} round over`, `look`, `result [0 1] by timeout carry {"bag":"茶"} round over`,
			},
			"totals count a lowered score": {
				`later 3 {"active":[0,1],"carry":1,"goal":100}`, "0#1 1#2", `timeout 0`, "1#2",
				`move 1 {"result":[99,5,6]}`, "result [4 5 6] carry [1,[14,25,36]]",
			},
			"the largest carried value": {
				`later 2 {"active":[0]}`, "0#1", `move 0 {"result":[0,0],"pad":16383}`, "fails",
				`move 0 {"result":[0,0],"pad":16382}`, `result [0 0] carry "` + strings.Repeat("<", 39),
			},
			"finished seats": {
				`first 4 {"active":[1],"finished":[0]}`, "0 finished 1#1", `move 1 {"active":[2],"finished":[0,3]}`, "0 finished 2#2 3 finished",
				`move 2 {"result":[1,2,3,4]}`, "0 finished 3 finished result [1 2 3 4]", `look`, "0 finished 3 finished result [1 2 3 4]",
			},
			"a table of release 0.4.0 gets nothing new": {
				`deal 2 {"active":[1],"finished":[0],"carry":1,"goal":0}`, "1#1",
				`move 1 {"recall":true,"offer":true}`, `1#2 told 0 1 public [0,[0,0],null,false,2]`, `move 1 {"result":[1,0]}`, "result [1 0]",
			},
		},
	},
	"forfeits": {
		settings:  `{"name":"puppet","min_seats":1,"max_seats":4,"scoring":"ranks"}`,
		functions: []string{"phase", "expire", "resign", "finished", "carry"},
		traits:    `ranks, limit 30s, reserve 0s, no bots true, forfeits true, {Carries:true}`,
		cases: map[string]story{
			"the deal decides": {`fixed 2 {"active":[],"result":[2,1]}`, "result [2 1]", `look`, "result [2 1]"},
			"a finalist stays ahead of the finished seats": {
				`fixed 4 {"active":[2],"finished":[0,1],"on_resign":{"result":[4,3,1,2],"finished":[0,1,2,3]}}`, "0 finished 1 finished 2#1",
				`timeout 2`, "0 finished 1 finished 2 finished 3 finished result [4 3 2 1] by timeout",
				`look`, "0 finished 1 finished 2 finished 3 finished result [4 3 2 1] by timeout",
			},
			"but not of a seat that finishes later": {
				`fixed 4 {"active":[1,2,3],"finished":[0]}`, "0 finished 1#1 2#2 3#3", `timeout 1`, "0 finished 2#2 3#3",
				`move 2 {"active":[2,3],"finished":[0,3]}`, "0 finished 2#4 3#3 3 finished", `timeout 2`, "0 finished 3#3 3 finished",
				`move 3 {"result":[4,1,2,3]}`, "0 finished 3 finished result [4 2 2 1]",
			},
			"a fixed table ends the hand":   {`fixed 2 {"active":[0,1]}`, "0#1 1#2", `timeout 0`, "result [2 1] by timeout"},
			"an older open table does too":  {`later 2 {"active":[0,1]}`, "0#1 1#2", `timeout 0`, `result [2 1] by timeout carry {"bag":"茶"}`},
			"the last seat plays on":        {`open 2 {"active":[0,1]}`, "0#1 1#2", `timeout 0`, "1#2", `move 1 {"result":[1,2]}`, "result [1 2]"},
			"a phase follows a lone seat":   {`open 1 {"active":[0],"on_resign":{` + day + `}}`, "0#1", `timeout 0`, "phase 1 6s"},
			"resign is called for all":      {`open 2 {"active":[0,1],"on_resign":{"result":[1,2]}}`, "0#1 1#2", `timeout 0 1`, "result [1 2] by timeout"},
			"an open table cannot continue": {`open 2 {"active":[0],"on_resign":{"active":[0]}}`, "0#1", `timeout 0`, "result [2 1] by timeout"},
		},
	},
	"offers": {
		settings:  `{"name":"puppet","min_seats":2,"max_seats":3,"scoring":"ranks"}`,
		functions: []string{"moves", "stage", "prompt", "phase", "expire", "resign", "round_over"},
		traits:    `ranks, limit 30s, reserve 0s, no bots false, forfeits false, {EndsRound:true}`,
		cases: map[string]story{
			"only the marked move earns nothing": {
				`first 3 {"active":[0,2]}`, "0#1 2#2", `move 0 {"offer":true}`, "0#3 2#2 no increment", `resign 2`, "0#3", `move 0 {}`, "0#4",
			},
			"an empty list allows no move, and costs no forfeit": {
				`strict 2 {"active":[0],"moves":[{"active":[1],"moves":[]}]}`, "0#1", `move 0 {"active":[1],"moves":[]}`, "1#2 blocked []",
				`move 1 {}`, unlisted, `lists 1 {}`, "false", `auto 1`, "1#3 blocked [] waits",
			},
			"a bot's timeout is no offer": {`first 2 {"active":[0],"moves":[{"offer":true}]}`, "0#1", `timeout 0`, "0#2"},
			"a turn lasts until its seat moves": {
				`first 2 {"active":[0,1]}`, "0#1 1#2",
				`move 1 {"prompts":[{"limit_ms":5},{}]}`, "0#3 turn 1 5ms 1#4", `move 1 {}`, "0#3 turn 1 5ms 1#5",
				`move 1 {"moves":[{}]}`, "0#6 turn 1 5ms 1#7", `move 0 {}`, "0#8 5ms 1#7",
			},
			"a stage starts a turn": {
				`first 2 {"active":[0,1]}`, "0#1 1#2", `move 1 {"moves":[{"stage":1}]}`, "0#3 turn 1 1#4", `move 1 {"stage":1}`, "0#5 1#6",
			},
			"so does a phase": {
				`first 2 {"active":[0,1]}`, "0#1 1#2", `move 1 {` + day + `}`, "0#3 1#4 phase 1 6s",
				`move 1 {"moves":[{}]}`, "0#5 turn 3 1#6 phase 1 6s", `expire`, "0#7 1#8 phase 2 6s",
			},
			"and a break":                           {`first 2 {"active":[0,1]}`, "0#1 1#2", `move 1 {"active":[1]}`, "1#3", `move 1 {"active":[0]}`, "0#4"},
			"a table of release 0.4.0 has no turns": {`deal 2 {"active":[0,1]}`, "0#1 1#2", `move 1 {"moves":[{}]}`, "0#3 1#4"},
			"listed moves": {
				`first 2 {"active":[0]}`, "0#1", `lists 0 {"a":1}`, "true", `move 0 {"moves":[{"a":1,"b":2}]}`, "0#2",
				`lists 0 { "b":2, "a":1 }`, "true", `lists 0 {"a":1}`, "false", `lists 0 {`, "false",
			},
			"totals count the points of a rank": {
				`first 3 {"active":[0],"goal":3}`, "0#1", `move 0 {"result":[3,1,2]}`, "result [3 1 2]",
				`first 3 {"active":[0],"goal":2}`, "0#1", `move 0 {"result":[3,1,2]}`, "result [3 1 2] round over",
			},
		},
	},
	"free input": {
		settings:  `{"name":"puppet","min_seats":2,"partial_moves":true}`,
		functions: []string{"moves"},
		traits:    `points, limit 30s, reserve 0s, no bots false, forfeits false, {}`,
		cases: map[string]story{
			"no list limits the seat": {`strict 2 {"active":[0]}`, "0#1", `move 0 {"moves":[{}]}`, "0#2", `move 0 {"result":[1,0]}`, "result [1 0]"},
			"a late seat forfeits":    {`strict 2 {"active":[0]}`, "0#1", `timeout 0`, "result [0 1] by timeout"},
		},
	},
	"teams": {
		settings: `{"name":"puppet","min_seats":4,"title":"茶","help":"Play.","hands":3,"teams":[[0,2],[1,3]],"reserve_ms":60000,"increment_ms":2000,` +
			`"absence":"wait","untimed_rooms":true,"hidden_clocks":true,"no_spectators":true,"open_replays":true}`,
		functions: []string{"moves"},
		traits: `points, limit 0s, reserve 1m0s, no bots false, forfeits false, ` +
			`{Absence:wait Hands:3 Help:Play. HiddenClocks:true Increment:2s NoSpectators:true OpenReplays:true Teams:[[0 2] [1 3]] Title:茶 UntimedRooms:true}`,
		cases: map[string]story{
			"a player's team":      {`deal 4 {"active":[3]}`, "3#1", `move 3 {"look":true}`, `3#2 told 0 1 2 3 public ["9007199254740995","茶3",1,{"deck":3},[3],1500,true]`},
			"the bot answers":      {`deal 4 {"active":[0],"moves":[{"active":[1]}]}`, "0#1", `auto 0`, "1#2"},
			"the flag falls":       {`deal 4 {"active":[0],"moves":[{"active":[1]}]}`, "0#1", `timeout 0`, "result [0 1 0 1] by timeout"},
			"no seat can move":     {`strict 4 {"active":[0]}`, "0#1 blocked []", `timeout 0`, "the game has failed"},
			"the late seat blocks": {`deal 4 {"active":[1]}`, "1#1", `timeout 1`, "result [1 0 1 0] by timeout"},
			"the partner plays on": {`deal 4 {"active":[0,2]}`, "0#1 2#2", `timeout 0`, "2#2", `move 2 {"result":[1,0,1,0]}`, "result [1 0 1 0]"},
			"a whole team is late": {`deal 4 {"active":[0,1,2]}`, "0#1 1#2 2#3", `timeout 0 2`, "result [0 1 0 1] by timeout"},
			"both teams are late":  {`deal 4 {"active":[0,1]}`, "0#1 1#2", `timeout 0 1`, "result [0 0 0 0] by timeout"},
		},
	},
}
