# For the tests of off-site backups: an S3 server that checks signatures, and the ordinary age programs.
FROM debian:trixie-slim
COPY --from=mainstay/lab-versitygw:dev /out /usr/local/bin
COPY --from=mainstay/lab-age:dev /out /usr/local/bin
