# The command with Node.js, Python 3 and a C compiler for `clock`, for sinks that need no more than that: `docker run -v "$PWD:/repository" finality test sink …`.
FROM node:26-bookworm-slim AS build
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
RUN npm ci --no-audit --no-fund
COPY . .
RUN npm pack --pack-destination /packed

FROM node:26-bookworm-slim
RUN apt-get update \
  && apt-get install -y --no-install-recommends python3 git gcc libc6-dev \
  && rm -rf /var/lib/apt/lists/*
COPY --from=build /packed /packed
RUN npm install --global --no-audit --no-fund /packed/*.tgz && rm -r /packed
WORKDIR /repository
USER node
ENTRYPOINT ["finality"]
