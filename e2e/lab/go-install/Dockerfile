# Programs that "go install" can build, for a machine that cannot download them.
FROM mainstay/lab-go:dev AS build
ARG PACKAGE
ARG VERSION
# Where the program expects its version.
ARG VARIABLE
# No benchmark measures these programs, and they compile faster without inlining.
RUN GOBIN=/out go install -gcflags 'all=-l -dwarf=false' -ldflags "-s -w ${VARIABLE:+-X $VARIABLE=v$VERSION}" "$PACKAGE@v$VERSION" \
    && rm -rf /root/go/pkg /root/.cache
FROM scratch
COPY --from=build /out /out
