#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# PostgreSQL with a database that accepts all clients, and that survives kills and power losses.
set -e
# It refuses to run as root. In a user namespace, root has another id.
[ "$(id -u)" != 0 ] || exec unshare --user --ipc "$0"
for programs in /usr/lib/postgresql/*/bin; do PATH=$PATH:$programs; done  # Debian's
if [ ! -d /tmp/data ]; then
  rm -rf /tmp/new  # left by a kill during initdb
  initdb --username=postgres --auth=trust --no-sync --locale=C --encoding=UTF8 /tmp/new
  echo 'host all all all trust' >> /tmp/new/pg_hba.conf
  sync -f /tmp/new
  mv /tmp/new /tmp/data
fi
# As in a container, no process survives a kill, and the next ones get the same ids.
rm -f /tmp/data/postmaster.pid /tmp/.s.PGSQL.*
exec postgres -D /tmp/data -k /tmp -c listen_addresses='*'
