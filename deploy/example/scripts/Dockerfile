# Build the image teahouse first, from deploy/docker/Dockerfile.
FROM node:22-slim
COPY --from=teahouse /bin/ /usr/local/bin/
COPY --from=teahouse /etc/ssl/certs/ /etc/ssl/certs/
# Compose files and manifests name the program by this path.
RUN ln -s /usr/local/bin/teahouse-node /bin/teahouse-node && install -d -o 65532 -g 65532 /data /keys
WORKDIR /game
COPY package*.json teahouse-client-*.tgz ./
RUN npm ci --omit=dev
COPY *.js ./
ENV NODE_ENV=production TEAHOUSE_GAME="node /game/quiz.js"
USER 65532:65532
ENTRYPOINT []
CMD ["/bin/teahouse-node", "--help"]
