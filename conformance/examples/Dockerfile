# An oracle for a network that you trust: it has no login. See docs/deploy.md.
# Build it in a folder that contains assay.tgz, which `npm run tarball` writes in a clone of Assay.
# The container needs a writable /tmp; the rest may be read-only.
FROM node:24-slim
COPY assay.tgz /opt/assay.tgz
RUN npm install --global --no-audit --no-fund --ignore-scripts /opt/assay.tgz miniflare@5 && npm cache clean --force
# The image's `node` user, by number, so that Kubernetes can tell that it isn't root.
USER 1000:1000
EXPOSE 8787
CMD ["assay", "serve", "--host", "0.0.0.0"]
