# Removes the members whose pods Kubernetes is about to delete. This runs before every upgrade, so an unreachable cluster is an error
# only if such a pod exists: the upgrade may be the one that repairs the cluster.
if getent hosts "$MEMBER_PREFIX-$REPLICAS.$MEMBER_DOMAIN" >/dev/null; then
  members=$(ctl --dial-timeout=20s --command-timeout=20s member list) ||
    fail "Cannot scale down to $REPLICAS replicas: cannot list the members. Check that the cluster has a quorum, and the values" \
      "auth.rootPasswordSecret and tls.adminSecret. If the members are already removed, pass --no-hooks to Helm."
elif ! members=$(ctl member list); then
  echo "Cannot list the members; continuing, because no pod will be deleted."
  exit 0
fi
surplus=$(echo "$members" | sed -n "s|^\([0-9a-f]*\), .*://$MEMBER_PREFIX-\([0-9]*\)\.$MEMBER_DOMAIN:2380.*|\1 \2|p" |
  while read -r id number; do [ "$number" -lt "$REPLICAS" ] || echo "$id"; done)
[ -z "$surplus" ] || ctl --command-timeout=2m member leave --ignore-missing $surplus
