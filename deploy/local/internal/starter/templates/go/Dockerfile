# The game with Teahouse's programs. Nodes run its rules, and gateways serve its page. First build the game:
#   CGO_ENABLED=0 GOOS=linux go build -o mygame .
FROM teahouse
# The image's user must be able to read files that only their owner can.
COPY --chown=65532:65532 mygame /bin/teahouse-node
COPY --chown=65532:65532 queues.json /game/
COPY --chown=65532:65532 web /game/web
COPY --chown=65532:65532 data /game/data
WORKDIR /game
ENV TEAHOUSE_QUEUES=/game/queues.json TEAHOUSE_WEB=/game/web
