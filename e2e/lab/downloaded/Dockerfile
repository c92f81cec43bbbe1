# Programs that download.sh has fetched, at the same place as in an image that builds them.
FROM scratch
COPY out /out
