# The image of `paxakos serve`. Build it in the root of the repository:
#   docker build -f deploy/Dockerfile -t paxakos:1 .
FROM node:26-slim AS build
WORKDIR /source
COPY . .
RUN npm run pack -- /vendor

FROM node:26-slim
WORKDIR /app
COPY --from=build /vendor vendor
RUN npm init -y && npm install --omit=dev \
      ./vendor/paxakos-0.*.tgz \
      ./vendor/paxakos-cli-0.*.tgz \
      ./vendor/paxakos-transport-nats-0.*.tgz \
      ./vendor/paxakos-transport-redis-0.*.tgz \
    && npm cache clean --force && mkdir /data && chown 1000:1000 /data
ENV PATH=/app/node_modules/.bin:$PATH
ENV PAXAKOS_DATA=/data
ENV PAXAKOS_ADMIN_HOST=0.0.0.0
USER 1000:1000
VOLUME /data
EXPOSE 7000 7401
HEALTHCHECK --interval=10s --timeout=10s --start-period=5m CMD ["paxakos", "ready"]
# Without a shell in between, the member is PID 1 and gets SIGTERM.
ENTRYPOINT ["paxakos"]
CMD ["serve"]
