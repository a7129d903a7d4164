# Hooks over stdio whose books are files: KEY has a line for each hold or effect. FAULT=twice pays at every post.
# FAULT=marks stores a mark before the booking, and trusts it. Its post waits BEFORE, GAP and AFTER seconds around the two.
# With NOTES, each call first writes so many lines to a log in the data folder.
# With STOCK, reserve refuses once so many orders are held or paid.
while read -r number hook form; do
  key=${form#key=}
  file=$BOOKS/${key%%&*}
  notes=${NOTES:-0}
  while [ $((notes -= 1)) -ge 0 ]; do echo "$hook" >>"$FINALITY_DATA_DIR/.log"; done
  state=$(cat "$file" 2>/dev/null)
  if [ "$FAULT:$hook" = marks:post ]; then
    [ -e "$file.mark" ] && echo "$number done" && continue
    [ -z "$BEFORE" ] || sleep "$BEFORE"
    : >"$file.mark"
    [ -z "$GAP" ] || sleep "$GAP"
  fi
  if [ "$hook:$state" = reserve: ] && [ -n "$STOCK" ]; then
    [ "$(cat "$BOOKS"/* 2>/dev/null | grep -vc void)" -ge "$STOCK" ] && echo "$number refused" && continue
  fi
  case $hook:$state in
    reserve:) echo '"held"' >"$file" ;;
    post:*held*) echo '"paid"' >"$file.new" && mv "$file.new" "$file" ;;
    post:*paid*) [ "$FAULT" != twice ] || echo '"paid"' >>"$file" ;;
    release:*) echo '"void"' >"$file" ;;
    lookup:*paid* | reserve:*) ;;
    lookup:*) echo "$number absent" && continue ;;
    *) echo "$number refused" && continue ;;
  esac
  [ "$hook" != post ] || [ -z "$AFTER" ] || sleep "$AFTER"
  echo "$number done"
done
