# Generates the browser client's messages. Types that only the servers, the reference and the benchmarks use are
# excluded, because every player would download them.
version: v2
inputs:
  - directory: .
    paths: [pkg/wire/wirepb, pkg/mahjong/tablegame/mahjongpb, pkg/gomoku/gomokupb]
    exclude_types:
      - teahouse.v1.terms
      - teahouse.v1.http
      - teahouse.v1.handling
      - teahouse.v1.Handling
      - teahouse.v1.where
      - teahouse.v1.scope
      - teahouse.v1.name
      - teahouse.v1.login
      - teahouse.v1.tile
      - teahouse.v1.Auth
      - teahouse.v1.Queue
      - teahouse.v1.Table
      - teahouse.v1.Account
      - teahouse.v1.Archive
      - teahouse.v1.Settings
      - teahouse.v1.Rooms
      - teahouse.v1.RoomShowRequest
      - teahouse.v1.Challenges
      - teahouse.v1.Chat
      - teahouse.v1.Daily
      - teahouse.v1.Ladder
      - teahouse.v1.People
      - teahouse.v1.EventsRequest
      - teahouse.v1.AnalyseRequest
      - teahouse.v1.ShareRequest
      - teahouse.v1.ShareReply
      - teahouse.v1.LinksRequest
      - teahouse.v1.LinksReply
      - teahouse.v1.Link
      - teahouse.v1.SaidRequest
      - teahouse.v1.SaidReply
      - teahouse.v1.UnshareRequest
      - teahouse.v1.UnshareReply
      - teahouse.v1.SharedRequest
      - teahouse.v1.UploadRequest
      - teahouse.v1.UploadReply
      - teahouse.v1.HideRequest
      - teahouse.v1.HideReply
      - teahouse.v1.Bench
      - teahouse.v1.EchoRequest
      - teahouse.v1.EchoReply
      - teahouse.v1.RegisterRequest
      - teahouse.v1.RecoverRequest
      - teahouse.v1.SettingsRequest
      - teahouse.v1.SettingsReply
      - teahouse.v1.Device
      - teahouse.v1.RenameRequest
      - teahouse.v1.RenameReply
      - teahouse.v1.PasswordRequest
      - teahouse.v1.PasswordReply
      - teahouse.v1.CodesRequest
      - teahouse.v1.CodesReply
      - teahouse.v1.SignOutRequest
      - teahouse.v1.SignOutReply
      - teahouse.v1.DeleteRequest
      - teahouse.v1.DeleteReply
      - teahouse.v1.Bots
      - teahouse.v1.BotsRequest
      - teahouse.v1.BotsReply
      - teahouse.v1.Bot
      - teahouse.v1.MakeBotRequest
      - teahouse.v1.MakeBotReply
      - teahouse.v1.DropBotRequest
      - teahouse.v1.DropBotReply
plugins:
  - local: gateway/web/node_modules/.bin/protoc-gen-es
    out: gateway/web/src/proto
    opt: [target=ts]
