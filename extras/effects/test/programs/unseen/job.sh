# Unless FIXED is set, `perform` overwrites a cancellation that comes while it waits for the model.
case $1 in
  perform)
    [ -e "$2" ] && exit
    curl -sf -X POST "$MODEL_URL/generate" || exit 1
    [ -n "$FIXED" ] && [ -e "$2" ] && exit
    echo complete > "$2" ;;
  cancel)
    grep -qs complete "$2" && exit 1
    echo cancelled > "$2" ;;
esac
