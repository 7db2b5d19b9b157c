# Creates the user root and enables authentication. It can be repeated after an interruption at any step.
case $password in
  '' | *[[:space:]]*) fail "The Secret in auth.rootPasswordSecret needs an entry \"password\" that is not empty and has no white space." ;;
esac
until status=$(ctl auth status 2>&1); do
  case $status in
    *"authentication failed"*)
      fail "Authentication is enabled, and root's password is not the one in auth.rootPasswordSecret." \
        "Correct the Secret, or change the password with \"kvorumctl user passwd root\"."
      ;;
  esac
  echo "Waiting for the cluster: $status"
  sleep 2
done
case $status in
  *"Authentication Status: true"*) exit 0 ;;
esac
if ctl user get root >/dev/null 2>&1; then action=passwd; else action=add; fi
printf '%s\n' "$password" | ctl user $action root --interactive=false
ctl user grant-role root root
ctl auth enable
